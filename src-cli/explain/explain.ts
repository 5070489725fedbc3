import { createReadStream } from 'node:fs';
import { basename } from 'node:path';
import { addAbortSignal } from 'node:stream';
import type { Story } from '@shared/contract/stories';
import { MAX_IMPORTED, type RecordingHead } from '@shared/contract/timeline';
import { isoOf } from '@shared/micros';
import { visibleLine } from '@shared/visible-text';
import { Failure, systemErrorCode } from '../../src-main/base/failure';
import { fileFailure } from '../../src-main/base/files/file-failure';
import type { UploadedFile } from '../../src-main/timeline/files/upload';
import { importedContent, timelineOf } from '../../src-main/timeline/replay';
import { originText } from '../../src-renderer/areas/timeline/replay/origin';
import { sentenceOf, titleOf } from '../../src-renderer/areas/timeline/story/sentences';
import { formatDateTime } from '../../src-renderer/words/format';
import type { Invocation } from '../frame/action';
import { CommandError, FINE } from '../frame/exit';
import { texts } from '../texts/index';

const STDIN = '-';
const say = texts.explain;

/** Tells the stories that Replay would. It works in memory, so it needs no engine and leaves nothing behind. */
export async function explain(invocation: Invocation): Promise<number> {
  const { output, signal } = invocation;
  const files = await readFiles(invocation);
  output.progress(say.working);
  const content = await importedContent(files, signal);
  const timeline = await timelineOf(content, signal);
  const stories = timeline.stories.map((story) => inWords(timeline.withClients(story)));
  const { recording: name, ...head } = content.head;
  await output.result({ name, ...head, stories }, () =>
    [headText(content.head), ...(stories.length > 0 ? stories.map(storyText) : [say.noStory])].join('\n\n'),
  );
  return FINE;
}

async function readFiles({ args, output, signal }: Invocation): Promise<readonly UploadedFile[]> {
  if (args.length === 0 && process.stdin.isTTY) throw new CommandError('USAGE', say.nothing, say.nameLogs);
  const files: UploadedFile[] = [];
  let bytes = 0;
  for (const path of new Set(args.length === 0 ? [STDIN] : args)) {
    const file: UploadedFile = { name: path === STDIN ? say.stdin : basename(path), chunks: [] };
    output.progress(say.reading(file.name));
    const stream: AsyncIterable<Buffer> = addAbortSignal(
      signal,
      path === STDIN ? process.stdin : createReadStream(path),
    );
    try {
      for await (const chunk of stream) {
        bytes += chunk.length;
        if (bytes > MAX_IMPORTED) throw new Failure('IMPORT_REFUSED', { why: 'too-large' });
        file.chunks.push(chunk);
      }
    } catch (error) {
      throw whyNotRead(error, path);
    }
    files.push(file);
  }
  return files;
}

function whyNotRead(error: unknown, path: string): unknown {
  const code = systemErrorCode(error);
  if (code === 'ENOENT') return new CommandError('NOT_FOUND', say.notFound(path), say.nameLogs);
  if (code === 'EISDIR') return new CommandError('USAGE', say.isFolder(path), say.nameFilesIn(path));
  return fileFailure(error, path, 'read');
}

function inWords(story: Story) {
  const parts = story.parts.map(({ at, node, fact, evidence }) => ({
    at,
    node,
    fact,
    text: sentenceOf({ at, node, fact, evidence }),
  }));
  return { ...story, title: titleOf(story), parts };
}

const dateOf = (micros: number) => formatDateTime(isoOf(micros));

function headText(head: RecordingHead): string {
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  const span = say.head(visibleLine(head.recording), dateOf(head.from), dateOf(head.to), timeZone);
  return [span, originText(head)].filter(Boolean).join('\n');
}

function storyText({ from, title, parts }: ReturnType<typeof inWords>): string {
  return [say.story(dateOf(from), title), ...parts.map(({ text }) => `  ${text}`)].join('\n');
}
