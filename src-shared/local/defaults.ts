/** The nodes of a new cluster: the fewest that survive a failure. */
export const DEFAULT_SIZE = 3;
