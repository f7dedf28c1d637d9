// @tier full
import { jest } from '@jest/globals';
import { CI_RELEASES, describeUpgrades } from './upgrade.fixture.js';

jest.setTimeout(600_000);

describeUpgrades((name) => !CI_RELEASES.includes(name));
