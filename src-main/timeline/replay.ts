import { Failure } from '../base/failure';
import { eachInSlices } from '../base/scheduling/slices';
import { firstLeaderIn } from '../raft/first-leader';
import { LogNarrator } from '../raft/log-narrator';
import { postMortem } from './files/post-mortem';
import { type Content, isRecording, parseRecording } from './files/recording-file';
import type { UploadedFile } from './files/upload';
import { Timeline } from './timeline';

/** Reads one recording, or logs of etcd. Throws IMPORT_REFUSED, and as `postMortem` and `parseRecording`. */
export async function importedContent(
  files: readonly UploadedFile[],
  signal?: AbortSignal,
): Promise<Content> {
  const recording = files.find(({ chunks }) => isRecording(chunks));
  if (!recording) return postMortem(files, signal);
  if (files.length > 1) throw new Failure('IMPORT_REFUSED', { why: 'mixed' });
  return parseRecording(recording.chunks, recording.name, signal);
}

/** The timeline of a recording. Works in slices. */
export async function timelineOf(
  { head, moments, samples, outages }: Content,
  signal: AbortSignal,
): Promise<Timeline> {
  const timeline =
    head.origin.kind === 'logs'
      ? new Timeline(head.to, () => new LogNarrator(firstLeaderIn(moments)))
      : new Timeline(head.to);
  await eachInSlices(signal, moments, (moment) => timeline.add(moment));
  timeline.addClients({ samples, outages });
  return timeline;
}
