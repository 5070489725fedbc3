/** What a store and its folders contain, and copies of it. */
export default {
  store: {
    kubernetes: 'This is a Kubernetes store',
    kubernetesText:
      'Reading is safe. Writing its objects from here bypasses the API server’s checks and can break the cluster: prefer kubectl.',
    beforeWrite:
      'If Kubernetes owns these keys, this change bypasses the API server’s checks and can break the cluster.',
    unchecked:
      'Quorate could not check whether this is a Kubernetes store. Continue only if you know what the cluster holds.',
    beforeRevoke: 'Its leases hold events and the addresses of API servers. Revoking deletes them.',
    v2: 'This cluster has data in the old v2 store',
    v2Text:
      'Quorate shows only v3 keys, and there are none. Read the v2 store with “ETCDCTL_API=2 etcdctl ls -r”.',
    dismiss: 'Got it',
  },
  preview: {
    object: '{kind}, {namespace}',
    encrypted: 'Encrypted: {provider}, {keyName}',
    choice: { value: 'Values beside keys', size: 'Sizes beside keys', none: 'Nothing beside keys' },
  },
  table: {
    kind: '{kind} ({apiVersion})',
    skipped: 'Some values are not loaded, because one took too long or is very large.',
    loadSkipped: 'Load them',
    sorting: 'Sorting: {read} of {of} read…',
    stop: 'Stop sorting',
  },
  folderTools: 'Other tools for this folder',
  fields: {
    label: 'JSON or YAML field',
    placeholder: 'Column for a field, such as .state',
    hint: 'A path such as .host, .ports[0].name or .labels["app.example/tier"]',
    add: 'Add the column',
    remove: 'Remove the column {field}',
    tooLong: 'A path has {n} characters at most.',
    tooMany: 'A table shows {n} fields at most. Remove one first.',
  },
  leased: {
    count: 'No leases | One with a lease | {n} with a lease',
    ask: 'Count leased keys',
    hint: 'Reads every value in this folder',
    stop: 'Counting… Stop',
  },
  samples: {
    put: 'Add sample data',
    hint: 'As Kubernetes, Patroni, Traefik and others write them',
    localOnly: 'Only in local clusters: real programs would act on them.',
    there: 'You put one sample key | You put {n} sample keys',
    allThere: 'These keys exist already. Nothing was overwritten.',
  },
  target: {
    connection: 'To connection',
    checking: 'Checking the target… The copy has not started yet.',
    same: 'This is the original. Type another name.',
  },
  leaseChanged: 'Changed the lease of {key}',
  folderUndo: {
    checking: 'Checking whether this can be undone…',
    skip: 'Go on without Undo',
    fits: 'You can undo this.',
    tooLarge:
      'This cannot be undone, because the folder has more than {keys} keys or {size}. To keep a copy, export it first.',
    unchecked: 'This cannot be undone, because the folder’s size was not checked.',
  },
  duplicate: {
    action: 'Duplicate folder…',
    command: 'Duplicate the open folder…',
    title: 'Duplicate folder',
    prefix: 'New prefix',
  },
  copyTo: {
    action: 'Copy value to key…',
    command: 'Copy the value of the open key to another key…',
    title: 'Copy value to key',
    text: 'Writes exactly the stored bytes: {size}, as of revision {revision}.',
    key: 'To key',
    exists: 'This key already exists, and was not overwritten.',
    existsText:
      'Its value is {size} and was modified at revision {revision}. Overwriting keeps its lease, if it has one.',
    gone: 'The key was deleted in the meantime, so this attempt wrote nothing.',
    submit: 'Copy',
    overwrite: 'Overwrite it',
    done: 'Value copied to {key}',
  },
  copyAs: {
    action: 'Copy as {form}',
    command: 'Copy the open key as {form}',
    done: 'Copied as {form}',
    form: { etcdctl: 'etcdctl put', json: 'JSON', curl: 'curl' },
    gateway: 'A local cluster answers it only with the flag --enable-grpc-gateway=true.',
    token: 'Set ETCD_TOKEN to a token from /v3/auth/authenticate first.',
    certificate:
      'While authentication is on, etcd’s gateway refuses a client certificate that has a common name. Use etcdctl in that case.',
  },
  ttl: {
    label: 'Or a new TTL',
    hint: 'Grants a lease of this length, and attaches the key to it.',
    unit: 'seconds',
  },
};
