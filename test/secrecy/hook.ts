// A module hook that wraps functions of the product. A wrapper is the export of the same name in `recorders.ts` or `defects.ts`.
import type { LoadHookSync } from 'node:module';

const WRAPPED = {
  recorders: {
    'crypto/dist/aead': ['sealAead'],
    'crypto/dist/derived-shards': ['deriveShards'],
    'crypto/dist/group': ['randomScalar', 'scalarFromWide'],
    'crypto/dist/hash': ['hkdfSha512', 'hmacSha256'],
    'crypto/dist/hpke': ['hpkeSeal'],
    'crypto/dist/kem': ['X_WING_KEM'],
    'crypto/dist/pedersen-generator': ['pedersenGenerator'],
    'crypto/dist/ready': ['readyCurve'],
    'crypto/dist/rng': ['systemRng'],
    'crypto/dist/shards': ['splitShards'],
    'protocol/dist/encryption/at-rest': ['deriveFromRoot'],
    'protocol/dist/encryption/identity/lookup-id': ['parseLookupId'],
    'guardian/dist/platform/database/sqlite-connection': ['SqliteConnection'],
    'dist/simulation/world/http': ['serve'],
  },
  defects: {
    'crypto/dist/feldman': ['commitScalar', 'shareScalar'],
    'crypto/dist/hpke': ['hpkeSeal'],
    'crypto/dist/schnorr': ['proveScalar'],
    'protocol/dist/backups/build-policy': ['planKeyOf'],
    'protocol/dist/reshare/check-dealing': ['openDealing'],
  },
};

export const load: LoadHookSync = (url, context, next) => {
  let loaded = next(url, context);
  for (const [module, files] of Object.entries(WRAPPED)) {
    const [, names] = Object.entries(files).find(([file]) => url.endsWith(`/${file}.js`)) ?? [];
    if (names === undefined) continue;
    const lines = [
      String(loaded.source).replaceAll(/^export const /gm, 'export let '),
      `import * as ${module} from ${JSON.stringify(new URL(`${module}.js`, import.meta.url).href)};`,
      ...names.map((name) => `${name} = ${module}.${name}(${name});`),
    ];
    loaded = { ...loaded, source: lines.join('\n') };
  }
  return loaded;
};
