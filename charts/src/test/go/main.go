// Validates the given files as Grafana dashboards, and prints the errors.
package main

import (
	"fmt"
	"log"
	"os"

	"github.com/grafana/grafana-foundation-sdk/go/cog"
	"github.com/grafana/grafana-foundation-sdk/go/dashboard"
	"github.com/grafana/grafana-foundation-sdk/go/prometheus"
	"github.com/grafana/grafana-foundation-sdk/go/stat"
	"github.com/grafana/grafana-foundation-sdk/go/timeseries"
)

func main() {
	// Only the panel and query types that the dashboards use, because building all types would take a minute.
	runtime := cog.NewRuntime()
	runtime.RegisterPanelcfgVariant(stat.VariantConfig())
	runtime.RegisterPanelcfgVariant(timeseries.VariantConfig())
	runtime.RegisterDataqueryVariant(prometheus.VariantConfig())
	for _, file := range os.Args[1:] {
		text, err := os.ReadFile(file)
		if err != nil {
			log.Fatal(err)
		}
		board := dashboard.NewDashboard()
		// Its errors are a list, which is never nil.
		if err := board.UnmarshalJSONStrict(text); err != nil && err.Error() != "" {
			fmt.Println(file, err)
		}
		if err := board.Validate(); err != nil {
			fmt.Println(file, err)
		}
	}
}
