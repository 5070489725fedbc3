// node scripts/kubernetes-types.mjs: writes the built-in types of Kubernetes, and the samples that test them. Needs Go.
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import protobuf from 'protobufjs';

/** Newest first. An older release adds the types and fields that were removed since, because stores still hold them. */
const RELEASES = ['v0.37.2', 'v0.34.0', 'v0.31.0', 'v0.28.0', 'v0.24.0', 'v0.20.15', 'v0.19.16'];
const MODULES = ['api', 'apimachinery', 'apiextensions-apiserver', 'kube-aggregator'];
const [NEWEST] = RELEASES;
const SAMPLED = [NEWEST, 'v0.20.15'];
const target = join(import.meta.dirname, '../src-main/values/kubernetes');

function download(module, release) {
  const said = execFileSync('go', ['mod', 'download', '-json', `k8s.io/${module}@${release}`], {
    cwd: tmpdir(),
  });
  return JSON.parse(said.toString()).Dir;
}

/** The Go type and the JSON tag of each field in a package, by `Struct.number`. The .proto files have neither. */
function goFields(folder) {
  const fields = new Map();
  const source = readdirSync(folder)
    .filter((name) => /(?<!_test|\.pb)\.go$/.test(name))
    .map((name) => readFileSync(join(folder, name), 'utf8'))
    .join('\n');
  for (const [, struct, body] of source.matchAll(/^type (\w+) struct \{\n(.*?)^\}/gms)) {
    for (const [, type, tags] of body.matchAll(/^\t(?:\w+ +)?([^\s/]+) +`(.*)`/gm)) {
      const number = /protobuf:"\w+,(\d+)/.exec(tags)?.[1];
      const json = /json:"([^"]*)"/.exec(tags)?.[1];
      if (number && json !== undefined && json !== '-') fields.set(`${struct}.${number}`, { type, json });
    }
  }
  return fields;
}

/** `core.v1.Pod` for `.k8s.io.api.core.v1.Pod`. */
const short = (name) => name.split('.').slice(-3).join('.');

/** A field as `types.ts` reads it. */
function described(field, go, inPackage, release) {
  const [name, ...options] = go?.json.split(',') ?? [field.name];
  const isScalar = field.type in protobuf.types.basic;
  const type = isScalar ? field.type : short(`${inPackage}.${field.type}`);
  const shape = field.map ? 'map' : field.repeated ? 'list' : 'one';
  const canBeNil = shape !== 'one' || go?.type.startsWith('*');
  const omitsEmpty = options.includes('omitempty');
  // A list type of Go, such as ExtraValue, is a message of one field here.
  if (!go && field.repeated && field.name === 'items') return [field.id, '[]', type, shape];
  if (!canBeNil && (options.includes('omitzero') || (omitsEmpty && isScalar)))
    return [field.id, name, type, shape, 'hidden'];
  if (go && (canBeNil || type === 'bytes') && !omitsEmpty && release === NEWEST)
    return [field.id, name, type, shape, 'null'];
  return [field.id, name, type, shape];
}

function addTypes(types, file, release) {
  const parsed = protobuf.parse(readFileSync(file, 'utf8'), { keepCase: true });
  const go = goFields(dirname(file));
  for (const message of parsed.root.lookup(parsed.package).nestedArray) {
    const fields = types.get(short(message.fullName)) ?? [];
    for (const field of message.fieldsArray) {
      const next = described(field, go.get(`${message.name}.${field.id}`), parsed.package, release);
      if (!fields.some(([number, name]) => number === next[0] || (name !== '' && name === next[1])))
        fields.push(next);
    }
    types.set(
      short(message.fullName),
      fields.sort(([a], [b]) => a - b),
    );
  }
}

function writeSamples(release) {
  const folder = join(download('api', release), 'testdata/HEAD');
  const samples = readdirSync(folder)
    .filter((name) => name.endsWith('.pb'))
    .map((name) => basename(name, '.pb'))
    .map((name) => ({
      name,
      stored: readFileSync(join(folder, `${name}.pb`), 'latin1'),
      yaml: readFileSync(join(folder, `${name}.yaml`), 'utf8'),
    }));
  writeFileSync(join(target, `samples/${release}.json.br`), brotliCompressSync(JSON.stringify(samples)));
}

const types = new Map();
for (const release of RELEASES) {
  for (const module of release === NEWEST ? MODULES : MODULES.slice(0, 2)) {
    const folder = download(module, release);
    for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()) {
      if (basename(file) === 'generated.proto' && !file.includes('testapigroup'))
        addTypes(types, join(folder, file), release);
    }
  }
}
const lines = [...types].map(
  ([name, fields]) => `"${name}": "${fields.map((each) => each.join(':')).join(' ')}"`,
);
writeFileSync(join(target, 'gen/types.json'), `{\n${lines.sort().join(',\n')}\n}\n`);
writeFileSync(
  join(target, 'gen/NOTICE'),
  `Copyright The Kubernetes Authors.

The descriptions of Kubernetes' types are derived from the generated.proto files and the Go struct tags of
${MODULES.map((module) => `k8s.io/${module}`).join(', ')}
(${RELEASES.join(', ')}). They keep only the names, numbers and types of fields.
The samples in Quorate's tests are the files in testdata/HEAD of k8s.io/api, packed but unchanged.
${readFileSync(join(download('api', NEWEST), 'LICENSE'), 'utf8')}`,
);
for (const release of SAMPLED) writeSamples(release);
