# What `npm run package` gives to electron-builder. Paths start at the root of the repository.
appId: quorate
artifactName: quorate-${version}-${os}-${arch}.${ext}
directories:
  buildResources: packaging
publish: null

files:
  - out
  - '!out/.built-from'
  - resources/icons/256.png
extraResources:
  - LICENSE
  - THIRD-PARTY-NOTICES
  - quorate.schema.json
# The terminal's native module is prebuilt for every Electron. The system cannot load it from inside an archive.
asarUnpack: node_modules/@lydell/**
npmRebuild: false
electronLanguages: [en-US, en, zh-CN, zh_CN]

electronFuses:
  # The command, the background engine and the relay need plain Node: see SECURITY.md.
  runAsNode: true
  enableNodeOptionsEnvironmentVariable: false
  enableNodeCliInspectArguments: false
  enableEmbeddedAsarIntegrityValidation: true
  onlyLoadAppFromAsar: true
  enableCookieEncryption: true
  grantFileProtocolExtraPrivileges: false

toolsets:
  # The default runtime needs libfuse2, which Ubuntu no longer installs.
  appimage: 1.0.3
  nsis: 1.2.1

linux:
  # `quorate` is the command.
  executableName: quorate-desktop
  syncDesktopName: true
  icon: resources/icons
  category: Development
  synopsis: Run, break and inspect etcd clusters
  maintainer: The Quorate authors
  desktop:
    entry:
      GenericName: etcd client
      Keywords: etcd;raft;cluster;kubernetes;
  extraFiles:
    - { from: packaging/linux/quorate, to: quorate }
# electron-builder's own install script adds the AppArmor profile, without which Ubuntu 24.04 denies Chromium its sandbox.
deb:
  fpm: [packaging/linux/usr-bin-quorate=/usr/bin/quorate]
  # electron-builder's list, and the two libraries that it lacks.
  depends:
    - libgtk-3-0
    - libnotify4
    - libnss3
    - libxss1
    - libxtst6
    - xdg-utils
    - libatspi2.0-0
    - libuuid1
    - libsecret-1-0
    - libgbm1
    - libasound2t64 | libasound2
  recommends: []
  packageCategory: devel
rpm:
  # Links to build IDs would conflict with those of any other app on the same Electron.
  fpm:
    - --rpm-rpmbuild-define=_build_id_links none
    - packaging/linux/usr-bin-quorate=/usr/bin/quorate
  depends:
    - gtk3
    - libnotify
    - nss
    - libXScrnSaver
    - (libXtst or libXtst6)
    - xdg-utils
    - at-spi2-core
    - (libuuid or libuuid1)
    - (mesa-libgbm or libgbm1)
    - (alsa-lib or libasound2)

mac:
  icon: resources/icons/quorate.icns
  category: public.app-category.developer-tools
  # Signed ad hoc, because macOS shows no notifications of an unsigned app. The hardened runtime would refuse its libraries.
  identity: '-'
  hardenedRuntime: false
  extraResources:
    - { from: packaging/mac/quorate, to: bin/quorate }

win:
  icon: resources/icons/quorate.ico
  extraFiles:
    - { from: packaging/windows/quorate.cmd, to: bin/quorate.cmd }
  extraResources:
    - { from: packaging/windows/user-path.ps1, to: user-path.ps1 }
nsis:
  include: packaging/windows/installer.nsh
