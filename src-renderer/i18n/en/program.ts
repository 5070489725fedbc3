/** Drills of the user's own program. Their reports are worded in `story.program`. */
export default {
  open: 'Run my program…',
  title: 'Run my program',
  about:
    'Quorate starts a cluster and your program, takes the steps of a drill, and reports what your program met.',
  command: 'Command',
  commandHint: 'It gets the endpoints in ETCD_ENDPOINTS, and must outlast the drill.',
  noCommand: 'Type the command that starts your program.',
  folder: 'Folder',
  folderHint: 'The command runs here. If the folder has a quorate.yaml, the cluster comes from it.',
  noFolder: 'Type the folder of your program.',
  drill: 'Drill',
  gone: 'This drill is gone. Choose another one.',
  run: 'Run',
  phase: {
    preparing: 'Starting the cluster…',
    checking: 'Waiting for your program to recover…',
  },
  output: 'Output of your program',
  noOutput: 'It has printed nothing.',
  isCut: 'Only the end of the output is kept.',
};
