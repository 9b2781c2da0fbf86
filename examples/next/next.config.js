export default {
  output: 'standalone',
  // `storage` and `worker` need files of the package, which a bundle would leave behind.
  serverExternalPackages: ['quorate'],
  // Only because this folder is inside another project.
  outputFileTracingRoot: import.meta.dirname,
}
