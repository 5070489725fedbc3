import { answerTo, type Task } from './matching';

addEventListener('message', ({ data }: MessageEvent<Task>) => postMessage(answerTo(data)));
