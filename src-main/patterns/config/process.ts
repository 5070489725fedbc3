import { json } from 'node:stream/consumers';
import { isFailure } from '../../base/failure';
import type { Answer, Question } from './validate-in-own-process';
import { problemsOf } from './validate';

function answerTo({ config, edits }: Question): Answer {
  try {
    return { problems: problemsOf(new Map(config), edits) };
  } catch (error) {
    if (isFailure(error) && error.value.code === 'SCHEMA_UNUSABLE') return error.value.data;
    throw error;
  }
}

void json(process.stdin).then((question) =>
  process.stdout.write(JSON.stringify(answerTo(question as Question))),
);
