// @tier ci
import { jest } from '@jest/globals';
import { releasesOfTier } from './release-set.js';
import { describeReleasedData } from './released-data.fixture.js';

jest.setTimeout(300_000);

describeReleasedData(releasesOfTier('ci'));
