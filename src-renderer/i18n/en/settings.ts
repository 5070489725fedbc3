export default {
  title: 'Settings',
  notSaved:
    'Update Quorate to use these settings. For now the defaults apply, and changes last until Quorate closes.',
  appearance: {
    title: 'Appearance',
    theme: 'Theme',
    system: 'System',
    light: 'Light',
    dark: 'Dark',
    size: 'Interface size',
    percent: '{n} %',
  },
  language: { title: 'Language', system: 'Automatic' },
  refresh: {
    title: 'Member status',
    text: 'How often each healthy member is asked for its status. A member that hangs can look healthy for that long, plus a few seconds.',
    label: 'Refresh interval',
    invalid: 'Type a whole number from {min} to {max} ms.',
  },
  data: {
    title: 'Data folder',
    text: 'Holds clusters with their data and logs, downloaded versions, and these settings.',
    path: 'path',
  },
  about: {
    title: 'About Quorate',
    text: 'A desktop app for etcd. Every cluster it shows is made of real etcd processes.',
    version: 'Version',
    host: 'Runs as',
    hosts: {
      desktop: 'Desktop app',
      serve: 'Local server, seen in a browser',
      background: 'Background process',
    },
    platform: 'System',
    licence: 'Licence',
  },
  updates: {
    check: 'Check for updates',
    newer: 'Quorate {version} is available.',
    open: 'Open the release page',
    results: {
      upToDate: 'You have the latest release.',
      noRelease: 'No release has been published yet.',
      noAddress: 'This build has no address to ask for updates. Look for them where you got Quorate.',
      unreadable: 'The server’s answer names no release. Check the network and try again.',
    },
  },
  noSecretStore: 'The system’s secret store is not available',
  noSecretStoreText: 'A password that you type is kept only until Quorate closes.',
};
