// @tier ci
import { jest } from '@jest/globals';
import { CI_RELEASE, describeUpgrades } from './upgrade.fixture.js';

jest.setTimeout(600_000);

describeUpgrades((name) => name === CI_RELEASE);
