/* Loaded by `--import` into the workers, nodes and commands of all but the unit tests. It ends a process that sends concurrent queries on one pg client. */

// Earlier releases run from this folder, and cannot be corrected.
const isEarlierRelease = /[\\/]commits[\\/]/.test(process.argv[1] ?? '');

process.on('warning', (warning) => {
  if (!isEarlierRelease && warning.message.startsWith('Calling client.query() when the client is already'))
    throw warning;
});
