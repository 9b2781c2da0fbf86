/**
 * What plain `.ci/run` takes of the long kinds. It must stay short on two cores, so it
 * leaves most tests of other programs, and of the tests themselves, to `--everything`.
 */
import { alternating, type Job, matchesAny, partsOf, sampleOf, turnOf } from './jobs.ts'

/** Only `--everything` and a named path run these files. */
const extended = [
  'packages/simulator/test/seeds.slow.*',
  'test/{browser,endurance,examples,frameworks,kubernetes,model}/**',
  'test/{monitoring,net,platforms,zookeeper}/**',
  'test/repo/{packaging/install,tools}/**',
]

/** Those of them that represent their folder in every run. `.ci/install-programs` lists their programs. */
const representatives = [
  'test/browser/dashboard.*',
  'test/examples/{fenced-lock,service}.*',
  'test/net/{crashes,cuts,joining,lifelines}.*',
  'test/repo/packaging/install/tarball.*',
  'test/zookeeper/{clients,comparison}.*',
]

/** The mutations test the checkers, which seldom change, so a tenth of them is enough. */
const sampled = 'packages/simulator/test/mutations.slow.spec.ts'

/** For the same reason, these files run without the tests that sabotage a recipe. */
const sabotaging = ['packages/recipes/test/**/*.slow.*', 'test/chaos/**']
const sabotageTitles = 'is noticed$|detects the sabotage'

export function isInEveryRun(file: string): boolean {
  return !matchesAny(file, extended) || matchesAny(file, representatives)
}

/** Returns the jobs that every run makes of `job`. The commit chooses the sample and the turn. */
export function reduced(job: Job, commit: string): Job[] {
  if (job.name === sampled) return [sampleOf(job, commit)]
  if (job.name === alternating) {
    const turn = turnOf(commit)
    return partsOf(job).map((one) => ({ ...one, name: `${one.name}, turn ${turn}`, turn }))
  }
  const hasSabotage = job.files.some((file) => matchesAny(file, sabotaging))
  return [hasSabotage ? { ...job, without: sabotageTitles } : job]
}
