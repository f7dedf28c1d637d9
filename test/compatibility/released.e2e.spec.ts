// @tier ci
import { describe, jest } from '@jest/globals';
import { isSuperseded, listReleases } from './release-set.js';
import { testReleasedData } from './released.fixture.js';

jest.setTimeout(300_000);

describe.each(listReleases().filter((release) => !isSuperseded(release)))(
  'the data of release $name',
  testReleasedData,
);
