// The floor of `bench watch`: a watcher of bare grpc-js. ENDPOINT: watches all keys with their previous values until
// it is killed. Prints `ready` when the server has accepted the watch. When it reads a number, it prints that as soon as
// it has had so many events. It only counts events in the bytes of each answer, where field 11 is an event.
const { Client, credentials } = require('@grpc/grpc-js');

const [endpoint = ''] = process.argv.slice(2);
const same = (bytes) => bytes;
const client = new Client(endpoint, credentials.createInsecure(), { 'grpc.max_receive_message_length': -1 });
const call = client.makeBidiStreamRequest('/etcdserverpb.Watch/Watch', same, same);
// WatchRequest { create_request { key: "\0", range_end: "\0", prev_kv: true } }
call.write(Buffer.from([0x0a, 0x08, 0x0a, 0x01, 0x00, 0x12, 0x01, 0x00, 0x30, 0x01]));

let ready = false;
let events = 0;
let wanted = -1;
const answer = () => events === wanted && process.stdout.write(`${events}\n`);
process.stdin.on('data', (line) => {
  wanted = Number(line);
  answer();
});
call.on('data', (bytes) => {
  if (!ready) process.stdout.write('ready\n');
  ready = true;
  events += countEvents(bytes);
  answer();
});
call.on('error', (error) => {
  process.stderr.write(`${error.message}\n`);
  process.exit(1);
});

/** @param {Buffer} bytes */
function countEvents(bytes) {
  let found = 0;
  let at = 0;
  const varint = () => {
    let value = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = bytes[at++];
      value += (byte & 0x7f) * 2 ** shift;
      if (byte < 0x80) return value;
    }
  };
  while (at < bytes.length) {
    const tag = varint();
    if (tag >> 3 === 11) found++;
    const value = varint();
    if ((tag & 7) === 2) at += value;
  }
  return found;
}
