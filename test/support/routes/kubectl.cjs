// Stands in for `kubectl port-forward`, and prints what that prints. Arguments: a log file, then those of kubectl.
const { appendFileSync } = require('node:fs');
const { connect, createServer } = require('node:net');

const [log, ...args] = process.argv.slice(2);
const port = Number(args.at(-1).slice(1));
const sockets = new Set();
let isLost = false;

function losePod() {
  isLost = true;
  for (const socket of sockets) socket.destroy();
  process.stderr.write('error: lost connection to pod\n');
}

process.on('SIGUSR2', losePod).on('SIGHUP', () => {
  losePod();
  process.exit(1);
});
appendFileSync(log, `${process.pid} ${args.join(' ')}\n`);

if (args.includes('pod/missing')) {
  process.stderr.write('Error from server (NotFound): pods "missing" not found\n');
  process.exit(1);
}

const server = createServer((near) => {
  process.stdout.write(`Handling connection for ${port}\n`);
  if (isLost) return;
  const far = connect(port, '127.0.0.1');
  for (const socket of [near, far]) {
    sockets.add(socket);
    socket.on('error', () => [near, far].forEach((each) => each.destroy()));
  }
  near.pipe(far).pipe(near);
}).listen(0, '127.0.0.1', () => {
  process.stdout.write(`Forwarding from 127.0.0.1:${server.address().port} -> ${port}\n`);
});
