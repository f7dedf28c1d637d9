// @tier ci
import { describe, jest } from '@jest/globals';
import { isSuperseded, listReleases } from './release-set.js';
import { testBrowserState } from './released-browser.fixture.js';

jest.setTimeout(300_000);

describe.each(listReleases().filter((release) => !isSuperseded(release)))(
  'the browser state of release $name',
  testBrowserState,
);
