import { existsSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Snippet } from '@shared/contract/snippets';
import { connectForms, exportForms } from '@shared/snippet-forms';
import { writeAtomically } from '../../src-main/base/files/atomic-file';
import { fileFailure } from '../../src-main/base/files/file-failure';
import { type EngineClient, withEngine } from '../../src-main/control/client';
import { snippetNoteText } from '../../src-renderer/words/snippet-notes';
import { chooseConnection } from '../clusters/choose-connection';
import { readFlags } from '../clusters/connection-flags';
import { knownTo } from '../clusters/with-connection';
import type { Invocation, Run } from '../frame/action';
import { CommandError, FINE } from '../frame/exit';
import { texts } from '../texts/index';

const words = texts.generate;

interface Options {
  readonly name?: string;
  readonly connection?: string;
  readonly output?: string;
  readonly withPassword?: boolean;
  readonly force?: boolean;
}

export const generate: Run<Options> = async (invocation) => {
  const { options, output } = invocation;
  const { files, run, notes } = await withEngine((engine) => snippetOf(engine, invocation));
  const said = notes.map((note) => snippetNoteText(note) + ('command' in note ? `\n  ${note.command}` : ''));
  if (run === null) throw new CommandError('NOT_POSSIBLE', said.join('\n'));
  const folder = options.output ?? '.';
  const paths = files.map(({ name }) => join(folder, name));
  const existing = paths.find((path) => existsSync(path));
  if (existing && !options.force)
    throw new CommandError('FILE_EXISTS', texts.snapshot.exists(existing), words.existsNext);
  try {
    mkdirSync(folder, { recursive: true });
    for (const { name, text } of files) writeAtomically(resolve(folder, name), text);
  } catch (error) {
    throw fileFailure(error, folder, 'write');
  }
  await output.result({ files: paths.map((path) => resolve(path)), run }, () => words.written(paths, run));
  for (const note of said) output.note(note);
  return FINE;
};

async function snippetOf(
  engine: EngineClient,
  { args, options, signal }: Invocation<Options>,
): Promise<Snippet> {
  const { cluster, saved } = chooseConnection(
    await knownTo(engine, signal),
    options,
    readFlags({}, {}),
    process.env,
  );
  const form = connectForms.find((each) => each === args[0]);
  const exported = exportForms.find((each) => each === args[0]);
  const withPassword = options.withPassword === true;
  const { snippets } = engine;
  if (cluster && exported) return snippets.export({ cluster: cluster.id, form: exported }, { signal });
  if (cluster && form)
    return snippets.connect(
      { connection: { kind: 'local', cluster: cluster.id }, form, withPassword },
      { signal },
    );
  if (!saved || !form || withPassword) throw new CommandError('USAGE', words.onlyLocal);
  return snippets.connect({ connection: { kind: 'remote', id: saved.id }, form, withPassword }, { signal });
}
