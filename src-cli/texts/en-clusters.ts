/** The texts of the commands for clusters. */
export const clusters = {};
