// Runs every case on each ensemble that it is meant for. Cases share one running ensemble for each setup, unless the
// setup requires a fresh one for every case.

import { afterAll, beforeAll, describe, test } from 'vitest';
import { sampleWhere } from '../support/sample.ts';
import { subjectsOf } from './releases.ts';
import { SETUPS, type Setup, type SetupName } from './setups.ts';
import { type Case, Stage } from './stage.ts';
import { homeOf, type Subject } from './subjects.ts';
import type { Target } from './target.ts';

export interface Played {
  readonly setup: SetupName;
  readonly subject: Subject;
  readonly one: Case;
  readonly stage: Stage;
}

export interface Check {
  /** Whether CI plays the case. The soak plays them all. */
  readonly isSampled: (setup: SetupName, subject: Subject, one: Case) => boolean;
  readonly onCase: (played: Played) => Promise<void>;
  readonly afterSubject: (setup: SetupName, subject: Subject) => void;
}

export function onEverySetup(target: Target, check: Check): void {
  for (const setup of Object.keys(SETUPS) as SetupName[]) {
    const subjects = subjectsOf(target.release, setup)
      .map((subject) => ({ subject, cases: sampleWhere(subject.cases, (one) => check.isSampled(setup, subject, one)) }))
      .filter(({ cases }) => cases.length > 0);
    if (subjects.length === 0) continue;

    describe(setup, () => {
      const stages = SETUPS[setup].isFresh ? new FreshStages(target, setup) : new SharedStage(target, setup);
      beforeAll(() => stages.begin(), 120_000);
      afterAll(() => stages.end());
      for (const { subject, cases } of subjects) {
        describe(subject.name, () => {
          for (const one of cases) {
            test(one.name, { timeout: 120_000 }, () =>
              stages.use((stage) => check.onCase({ setup, subject, one, stage })),
            );
          }
          afterAll(() => check.afterSubject(setup, subject));
        });
      }
    });
  }
}

async function startStage(target: Target, name: SetupName): Promise<Stage> {
  const setup: Setup = SETUPS[name];
  return new Stage(setup, await target.start(setup), homeOf(name));
}

async function endStage(stage: Stage): Promise<void> {
  await stage.stop();
  await stage.running.stop();
}

class SharedStage {
  private readonly target: Target;
  private readonly setup: SetupName;
  private stage: Stage | null = null;

  constructor(target: Target, setup: SetupName) {
    this.target = target;
    this.setup = setup;
  }

  async begin(): Promise<void> {
    this.stage = await startStage(this.target, this.setup);
  }

  async end(): Promise<void> {
    if (this.stage !== null) await endStage(this.stage);
  }

  async use(play: (stage: Stage) => Promise<void>): Promise<void> {
    for (let left = this.target.retries; ; left--) {
      const { stage } = this;
      if (stage === null) throw new Error('no ensemble');
      try {
        await playOn(stage, play);
        return;
      } catch (error) {
        if (!stage.isBroken || left === 0) throw error;
      } finally {
        if (stage.isBroken) await this.renew();
      }
    }
  }

  private async renew(): Promise<void> {
    await this.end();
    await this.begin();
  }
}

async function playOn(stage: Stage, play: (stage: Stage) => Promise<void>): Promise<void> {
  try {
    await play(stage);
  } finally {
    await stage.strike();
  }
}

class FreshStages {
  private readonly target: Target;
  private readonly setup: SetupName;

  constructor(target: Target, setup: SetupName) {
    this.target = target;
    this.setup = setup;
  }

  begin(): Promise<void> {
    return Promise.resolve();
  }

  end(): Promise<void> {
    return Promise.resolve();
  }

  async use(play: (stage: Stage) => Promise<void>): Promise<void> {
    for (let left = this.target.retries; ; left--) {
      const stage = await startStage(this.target, this.setup);
      try {
        await play(stage);
        return;
      } catch (error) {
        if (!stage.isBroken || left === 0) throw error;
      } finally {
        await stage.strike();
        await endStage(stage);
      }
    }
  }
}
