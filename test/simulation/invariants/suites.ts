// Which suite a config and a version must have (docs/protocol/suites.md).
import { readState } from '@wardkeep/client/internal';
import { parseEnvelopeOf, suiteOf } from '@wardkeep/protocol/internal';
import type { Life } from '../life.js';
import { newestOf, type RealItem } from '../people.js';
import { FederationService } from '../world/product.js';

/** The first reshare after the upgrade switches, and no other event changes the suite. Call it between reshares. */
export async function checkConfigSuite(life: Life): Promise<void> {
  const { up, suite } = life.federation;
  for (const guardian of up) {
    const found = suiteOf((await guardian.get(FederationService).find()).current);
    if (found !== suite) life.fail('suite', `${guardian.name} has a config of ${found}, not of ${suite}`);
  }
}

/** A new version has its config's suite, however outdated the device was. */
export async function checkVersionSuite(life: Life, item: RealItem): Promise<void> {
  const { suite, isUpgraded } = life.federation;
  const { name, manifestId } = newestOf(item);
  const { backups } = await readState(item.device.context);
  const manifests = backups.map(({ manifest }) => parseEnvelopeOf(manifest, 'manifest'));
  const found = manifests.find(({ id }) => id === manifestId)!.body.header.suite;
  // Room: a version that is committed during the switch may belong to either config.
  const isSwitching = suite === 'wardkeep-1' && isUpgraded && life.reshare !== null;
  if (found !== suite && !isSwitching) life.fail('suite', `${name} has ${found} in a config of ${suite}`);
}
