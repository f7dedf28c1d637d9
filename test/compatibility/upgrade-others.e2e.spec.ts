// @tier full
import { jest } from '@jest/globals';
import { describeUpgrades, MAIN_RELEASE } from './upgrade.fixture.js';

jest.setTimeout(600_000);

describeUpgrades((name) => name !== MAIN_RELEASE);
