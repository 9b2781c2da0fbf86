import { DatabaseSync } from 'node:sqlite'
import { Injectable, type OnModuleDestroy } from '@nestjs/common'

/** Closes in a hook of `app.close()`, as the modules of database libraries do. */
@Injectable()
export class Database implements OnModuleDestroy {
  private readonly db = new DatabaseSync(process.env.DATABASE ?? ':memory:', { timeout: 5_000 })

  constructor() {
    this.db.exec('CREATE TABLE IF NOT EXISTS reports (sent_at TEXT)')
  }

  addReport(): void {
    this.db.exec("INSERT INTO reports VALUES (datetime('now'))")
  }

  countReports(): { reports: number } {
    return { reports: Number(this.db.prepare('SELECT count(*) AS n FROM reports').get()?.n) }
  }

  onModuleDestroy(): void {
    this.db.close()
    console.log('Database closed')
  }
}
