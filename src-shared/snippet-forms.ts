/** How "Connect" gives a connection. The command's help lists these, and must not load the schemas for that. */
export const connectForms = ['env', 'go', 'python', 'node', 'java'] as const;
export type ConnectForm = (typeof connectForms)[number];

/** What a local cluster can be exported as. */
export const exportForms = ['compose', 'script', 'systemd'] as const;
export type ExportForm = (typeof exportForms)[number];
