name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  both-tiers:
    uses: ./.github/workflows/ci.yml
    with:
      all: true

  draft:
    needs: both-tiers
    permissions:
      contents: write
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - name: Check that the tag names the version
        run: test "$GITHUB_REF_NAME" = "v$(jq -r .version package.json)"
      - name: Build the files
        run: |
          npm ci --no-audit --no-fund
          node release/notes.ts "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME" > "$RUNNER_TEMP/notes"
          npm run --silent release -- "$RUNNER_TEMP/files" | tee --append "$RUNNER_TEMP/notes"
      - name: Build the images
        run: |
          cp .containerignore .dockerignore
          docker build --file Containerfile --build-arg PLENUM_COMMIT="$GITHUB_SHA" --tag localhost/plenum .
          docker build --file Containerfile --build-arg PLENUM_COMMIT="$GITHUB_SHA" --tag localhost/plenum-data --target data .
          cd "$RUNNER_TEMP/files"
          for image in plenum plenum-data; do
            docker run --rm "localhost/$image" version
            docker save "localhost/$image" | gzip > "$image-image-amd64.tar.gz"
            sha256sum "$image-image-amd64.tar.gz" >> SHA256SUMS
          done
      - name: Draft the release
        run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file "$RUNNER_TEMP/notes" "$RUNNER_TEMP"/files/*
        env:
          GH_TOKEN: ${{ github.token }}
