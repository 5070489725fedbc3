import type { Story, StoryPart } from '@shared/contract/stories';
import { sentenceIn, titleIn } from '@shared/story/sentences';
import { wording } from '../../../words/wording';

/** The title of a story, in the window's words. */
export const titleOf = (story: Story) => titleIn(wording, story);

/** A part of a story, in the window's words. */
export const sentenceOf = (part: StoryPart) => sentenceIn(wording, part);
