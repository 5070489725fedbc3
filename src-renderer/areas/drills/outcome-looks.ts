import { CircleCheck, CircleQuestionMark, CircleX } from '@lucide/vue';

/** The shape and the colour of what became of a promise. */
export const outcomeLooks = {
  held: { icon: CircleCheck, tone: 'text-ok' },
  broken: { icon: CircleX, tone: 'text-danger' },
  undecided: { icon: CircleQuestionMark, tone: 'text-warn' },
} as const;

/** The same for a whole run. */
export const summaryLooks = { ...outcomeLooks, unexpected: outcomeLooks.undecided } as const;
