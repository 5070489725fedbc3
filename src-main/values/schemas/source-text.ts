import type { SchemaFile } from '@shared/contract/schemas';
import { textOfFile } from '../../base/files/text-file';

/** Whether it is a .proto file rather than a descriptor set. */
export function isSource({ name }: SchemaFile): boolean {
  return name.endsWith('.proto');
}

/** The file as `compile` takes it: a source is in UTF-8. Throws NOT_TEXT. */
export function inUtf8(file: SchemaFile): SchemaFile {
  return isSource(file) ? { ...file, content: Buffer.from(textOfFile(file.content, file.name)) } : file;
}
