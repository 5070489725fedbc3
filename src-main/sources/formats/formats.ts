import type { ExportFormat, ImportFormat } from '@shared/contract/key-formats';
import type { Reader, Writer } from './format';

/* A format is loaded when it is first used, because some bring a parser along. */

const readers: Readonly<Record<ImportFormat, () => Promise<Reader>>> = {
  quorate: async () => (await import('./quorate')).readQuorate,
  yaml: async () => (await import('./read-yaml')).readYaml,
  json: async () => (await import('./read-json')).readJson,
  'etcdctl-json': async () => (await import('./etcdctl-json')).readEtcdctlJson,
  csv: async () => (await import('./read-csv')).readCsv,
  'etcdctl-hex': async () => (await import('./hex-lines')).readEtcdctlHex,
  workbench: async () => (await import('./hex-lines')).readWorkbench,
  dbx: async () => (await import('./json-lists')).readDbx,
  consul: async () => (await import('./json-lists')).readConsul,
  'etcd-ui': async () => (await import('./json-lists')).readEtcdUi,
  'etcd-dump': async () => (await import('./json-lists')).readEtcdDump,
  env: async () => (await import('./env')).readEnv,
  properties: async () => (await import('./properties')).readProperties,
};

const writers: Readonly<Record<ExportFormat, () => Promise<Writer>>> = {
  quorate: async () => (await import('./quorate')).writeQuorate,
  yaml: async () => (await import('./write-yaml')).writeYaml,
  json: async () => (await import('./write-json')).writeJson,
  'etcdctl-json': async () => (await import('./etcdctl-json')).writeEtcdctlJson,
  script: async () => (await import('./write-script')).writeScript,
  csv: async () => (await import('./write-csv')).writeCsv,
};

export function readerOf(format: ImportFormat): Promise<Reader> {
  return readers[format]();
}

export function writerOf(format: ExportFormat): Promise<Writer> {
  return writers[format]();
}
