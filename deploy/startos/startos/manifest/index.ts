import { setupManifest } from '@start9labs/start-sdk';

/** StartOS requires these links. Whoever publishes the package enters their repository. */
const REPOSITORY = 'https://wardkeep.example';

export const manifest = setupManifest({
  id: 'wardkeep',
  title: 'Wardkeep',
  license: 'Apache-2.0',
  packageRepo: REPOSITORY,
  upstreamRepo: REPOSITORY,
  marketingUrl: REPOSITORY,
  donationUrl: null,
  description: {
    short: {
      en_US: 'Help friends recover and pass on their wallet keys',
      es_ES: 'Ayude a sus amigos a recuperar y legar las claves de sus carteras',
    },
    long: {
      en_US:
        'Be one of several guardians who each keep a shard of people’s wallet keys. Together you can return a key to its owner, or release it to their heirs.',
      es_ES:
        'Sea uno de varios guardianes que custodian fragmentos de claves de carteras. Juntos pueden devolver una clave a su titular o entregarla a sus herederos.',
    },
  },
  volumes: ['node', 'share-files', 'settings'],
  images: {
    guardian: {
      source: { dockerBuild: { workdir: '../..', dockerfile: '../Dockerfile' } },
      arch: ['x86_64', 'aarch64'],
    },
  },
  dependencies: {},
});
