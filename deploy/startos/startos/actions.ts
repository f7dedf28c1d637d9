import { existsSync } from 'node:fs';
import { z } from '@start9labs/start-sdk';
import { addressesFile, parseAddresses } from './addresses';
import { IMAGE, MOUNTS } from './container';
import { i18n } from './i18n';
import { ADMIN, PUBLIC_NODE } from './interfaces';
import { sdk } from './sdk';

const ACTION = { warning: null, group: null, visibility: 'enabled' } as const;
const REQUIRED = { required: true, default: null } as const;

const nodeHas = (name: string): boolean => existsSync(sdk.volumes.node.subpath(name));

export const setAddresses = sdk.Action.withInput(
  'set-addresses',
  {
    ...ACTION,
    name: i18n('Set addresses'),
    description: i18n('Enter the addresses that you gave the two interfaces.'),
    allowedStatuses: 'any',
  },
  sdk.InputSpec.of({
    publicUrl: sdk.Value.text({ ...PUBLIC_NODE, ...REQUIRED, placeholder: 'https://guardian.example' }),
    adminUrl: sdk.Value.text({ ...ADMIN, ...REQUIRED, placeholder: 'https://admin.guardian.example' }),
  }),
  () => addressesFile.read().once(),
  async ({ effects, input }) => {
    // After its first run the node ignores presets.
    if (nodeHas('node.json') && !nodeHas('first-run.json'))
      throw new Error(i18n('The guardian is already set up, so these addresses are fixed.'));
    await addressesFile.write(effects, parseAddresses(input));
  },
);

const getSetupCode = sdk.Action.withoutInput(
  'setup-code',
  {
    ...ACTION,
    name: i18n('Get a setup code'),
    description: i18n('Registers your first passkey, or replaces a lost one.'),
    allowedStatuses: 'only-running',
  },
  async ({ effects }) => {
    // It reaches the running node through the socket in its volume.
    const { stdout } = await sdk.SubContainer.withTemp(effects, IMAGE, MOUNTS, 'setup-code', (container) =>
      container.execFail(['wardkeep-guardian', 'setup-code']),
    );
    const { code, url } = z.object({ code: z.string(), url: z.string() }).parse(JSON.parse(String(stdout)));
    return {
      version: '1',
      title: i18n('Admin app'),
      message: url,
      result: { type: 'single', value: code, copyable: true, masked: true, qr: false },
    };
  },
);

export const actions = sdk.Actions.of().addAction(setAddresses).addAction(getSetupCode);
