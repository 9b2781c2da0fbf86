/** A live web page for a cluster, served by one of its peers. */
export { type DashboardServer, type ServeDashboardOptions, serveDashboard } from './serve.ts'
