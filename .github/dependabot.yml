version: 2

updates:
  # Users cannot upgrade the libraries that the package bundles.
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    groups:
      # These share interfaces, and some are patched: see packages/runtime/README.md.
      libp2p:
        patterns: [libp2p, "@libp2p/*", "@chainsafe/*", "@multiformats/*"]
      protons:
        patterns: ["protons*"]
      others:
        update-types: [minor, patch]
    ignore:
      # These follow the major version of Node.js that the package requires.
      - dependency-name: node
        update-types: ["version-update:semver-major"]
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    groups:
      actions:
        patterns: ["*"]
