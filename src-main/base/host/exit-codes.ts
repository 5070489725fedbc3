/** A host's exit code when another host uses the data folder. Any other failure to start gives 1. */
export const FOLDER_TAKEN = 3;
