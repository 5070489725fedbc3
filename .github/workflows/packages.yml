# Builds each package on its own system, installs it there, and makes the journey of scripts/journey.mjs with it.
# A tag also drafts a release.
name: packages

on:
  push:
    tags: ['v*']
  pull_request:
    paths: [.github/workflows/packages.yml, 'packaging/**', 'scripts/**', package.json]
  workflow_dispatch:

permissions:
  contents: read

env:
  QUORATE_HOMEPAGE: ${{ github.server_url }}/${{ github.repository }}
  QUORATE_RELEASES_URL: ${{ github.api_url }}/repos/${{ github.repository }}/releases/latest
  # Signs ad hoc in pull requests, too. There is no certificate to protect.
  CSC_FOR_PULL_REQUEST: 'true'

defaults:
  run:
    shell: bash

jobs:
  package:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { format: deb, os: ubuntu-24.04 }
          - { format: deb, os: ubuntu-24.04-arm }
          - { format: tar.gz, os: ubuntu-24.04 }
          - { format: tar.gz, os: ubuntu-24.04-arm }
          - { format: AppImage, os: ubuntu-24.04 }
          - { format: rpm, os: ubuntu-24.04 }
          - { format: dmg, os: macos-15 }
          - { format: dmg, os: macos-15-intel }
          - { format: nsis, os: windows-2025 }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with: { persist-credentials: false }
      - uses: actions/setup-node@v6
        with: { node-version: 22 }
      - if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install -y rpm xvfb libgtk-3-0t64 libnss3 libgbm1 libasound2t64
      - run: npm run package -- ${{ matrix.format }}

      # Ubuntu's limit on user namespaces stays on, so the window opens only if the AppArmor profile works.
      - name: Try the .deb
        if: matrix.format == 'deb'
        run: |
          sudo apt-get install -y ./dist/*.deb
          xvfb-run -a node scripts/journey.mjs quorate /opt/Quorate/quorate-desktop

      - name: Try the .tar.gz
        if: matrix.format == 'tar.gz'
        run: |
          app=$RUNNER_TEMP/app
          mkdir "$app"
          tar -xf dist/*.tar.gz -C "$app" --strip-components=1
          sudo chown root "$app/chrome-sandbox" && sudo chmod 4755 "$app/chrome-sandbox"
          xvfb-run -a node scripts/journey.mjs "$app/quorate" "$app/quorate-desktop"

      - name: Try the AppImage
        if: matrix.format == 'AppImage'
        run: |
          image=$(echo "$PWD"/dist/*.AppImage)
          "$image" --version
          app=$(echo "$HOME"/.cache/quorate/app/*)
          sudo chown root "$app/chrome-sandbox" && sudo chmod 4755 "$app/chrome-sandbox"
          xvfb-run -a node scripts/journey.mjs "$image" "$app/quorate-desktop"

      - name: Try the .rpm on Fedora
        if: matrix.format == 'rpm'
        run: |
          docker run --rm --init --shm-size=1g --volume "$PWD:/src" --workdir /src fedora:latest bash -ec '
            dnf install -y dist/*.rpm /usr/bin/node /usr/bin/xvfb-run
            xvfb-run -a node scripts/journey.mjs quorate /opt/Quorate/quorate-desktop'

      - name: Try the .dmg
        if: matrix.format == 'dmg'
        run: |
          hdiutil attach dist/*.dmg -mountpoint "$RUNNER_TEMP/image"
          app=/Applications/Quorate.app
          ditto "$RUNNER_TEMP/image/Quorate.app" "$app"
          hdiutil detach "$RUNNER_TEMP/image"
          codesign --verify --deep --strict "$app"
          node scripts/journey.mjs "$app/Contents/Resources/bin/quorate" "$app/Contents/MacOS/Quorate"

      - name: Try the Windows installer
        if: matrix.format == 'nsis'
        shell: pwsh
        run: |
          Start-Process (Get-Item dist/quorate-*.exe).FullName -ArgumentList /S -Wait
          # As in a new terminal, the command must be on the user's PATH.
          $env:Path += ';' + [Environment]::GetEnvironmentVariable('Path', 'User')
          $command = (Get-Command quorate).Source
          node scripts/journey.mjs $command (Resolve-Path "$command/../../Quorate.exe").Path

      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.format }}-${{ matrix.os }}
          path: |
            dist/quorate-*
            !dist/*.blockmap
          if-no-files-found: error

  npm:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with: { persist-credentials: false }
      - uses: actions/setup-node@v6
        with: { node-version: 20 }
      - run: npm pack
      - run: npm install --global ./quorate-*.tgz
      - run: node scripts/journey.mjs quorate
      - uses: actions/upload-artifact@v7
        with: { name: npm, path: 'quorate-*.tgz', if-no-files-found: error }

  release:
    if: github.ref_type == 'tag'
    needs: [package, npm]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with: { merge-multiple: true }
      - run: sha256sum quorate-* > SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --draft quorate-* SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
