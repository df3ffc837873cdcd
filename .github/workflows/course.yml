# Publishes the course with GitHub Pages. In the repository's settings, set the source of Pages to
# "GitHub Actions" first.
name: Publish the course

on:
  workflow_dispatch:

permissions:
  contents: read

concurrency: pages

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: packaging/course
      - run: cp build/course/swimscope-course-en.html build/course/index.html
      - uses: actions/upload-pages-artifact@v3
        with:
          path: build/course

  deploy:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v4
