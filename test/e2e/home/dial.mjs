// Keeps a network namespace alive for as long as its parent lives, and hands the parent connections opened from inside it.
import { connect } from 'node:net';

process.on('message', ({ id, host, port }) => {
  const socket = connect({ host, port }, () => process.send({ id }, socket));
  socket.on('error', ({ code }) => process.send({ id, code }));
});
process.on('disconnect', () => process.exit());
process.send('ready');
