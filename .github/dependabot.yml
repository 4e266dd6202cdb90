version: 2
updates:
  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: monthly}
    groups:
      actions: {patterns: ["*"]}
  - package-ecosystem: maven
    directory: /
    schedule: {interval: monthly}
    groups:
      libraries: {patterns: ["*"]}
  - package-ecosystem: pip
    directory: /docs/tools
    schedule: {interval: monthly}
    groups:
      documentation: {patterns: ["*"]}
