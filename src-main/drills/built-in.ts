/// <reference types="vite/types/importMeta.d.ts" />
import { basename } from 'node:path';

const files = import.meta.glob<string>('../../resources/drills/*.yaml', {
  query: '?raw',
  import: 'default',
  eager: true,
});

export const idOfFile = (path: string) => basename(path, '.yaml').replace(/^\d+-/, '');

/** The YAML of each drill that is built in, by its ID. The numbers of their files give the order. */
export const builtIn: ReadonlyMap<string, string> = new Map(
  Object.entries(files).map(([path, yaml]) => [idOfFile(path), yaml]),
);
