import { Module } from '@nestjs/common';
import { BackupsModule } from '../../backups/backups.module.js';
import { HealthModule } from '../../repair/health.module.js';
import { CoverageService } from './coverage.service.js';

/** Finds out which dates a copy covers. */
@Module({ imports: [BackupsModule, HealthModule], providers: [CoverageService], exports: [CoverageService] })
export class CoverageModule {}
