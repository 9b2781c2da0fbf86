// Mocha finds this file from any folder, but resolves its paths from that folder, so they are absolute.
const support = (file) => require.resolve(`./packages/test-support/src/${file}`)

module.exports = {
  extension: ['spec.ts'],
  recursive: true,
  timeout: 30_000,
  'forbid-only': true,
  'fail-zero': true,
  require: [support('development.ts'), support('leftovers.ts'), support('unhandled-rejections.ts')],
  file: [support('working-directory.ts')],
}
