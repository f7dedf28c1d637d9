// A stand-in for StartOS. `node startos-host.mjs BUNDLE PROCEDURE [JSON]` runs one procedure of the package, and prints a last line with its
// result or error and the effects that it asked for.
import { createRequire } from 'node:module';

const [bundle, procedure, argument = 'null'] = process.argv.slice(2);
const service = createRequire(import.meta.url)(bundle);

const calls = {};
const ANSWERS = { getOsIp: '10.0.3.1' };
const record = (name) => async (options) => {
  (calls[name] ??= []).push(options);
  return ANSWERS[name] ?? null;
};
const recording = (known) => new Proxy(known, { get: (_, name) => (name in known ? known[name] : record(name)) });
const effects = recording({
  then: undefined,
  eventId: 'test',
  isInContext: true,
  action: recording({}),
  child: () => effects,
});

const PROCEDURES = {
  manifest: async () => service.manifest,
  init: (kind) => service.init({ effects, kind }),
  backup: () => service.createBackup({ effects }),
  main: async () => (await service.main({ effects })).entries.map(({ exec }) => exec),
  async setAddresses(input) {
    const action = service.actions.get('set-addresses');
    await action.getInput({ effects });
    return action.run({ effects, input });
  },
};

const outcome = await PROCEDURES[procedure](JSON.parse(argument)).then(
  (result) => ({ result, error: null }),
  ({ message }) => ({ error: message }),
);
// The package watches files, which would keep the process alive.
process.stdout.write(`\n${JSON.stringify({ ...outcome, calls })}`, () => process.exit());
